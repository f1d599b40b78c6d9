export const SWITCH_RULE_ON = { ask: '开启这条规则，再看一遍。', button: '开启规则' };
