import { expect, test } from 'vitest';
import { formSettings, withPreset, type Presets } from './presets.ts';

const text = (key: string, value: string) => ({ key, kind: 'text', value }) as const;

const presets: Presets = {
  setting: { key: 'preset', kind: 'choice', value: 'a', options: ['a', 'b'] },
  settingsFor: ({ preset }) =>
    preset === 'b'
      ? [text('shared', 's'), text('level', 'high')]
      : [text('shared', 's'), text('level', 'low'), text('own', 'o')],
};
const plugin = {
  protocol: { settings: [presets.setting, text('shared', 's'), text('level', 'default'), text('own', 'o')] },
  presets,
};

test('a form shows only the settings of the preset, with its defaults', () => {
  const shown = formSettings(plugin, { preset: 'b', level: 'default', shared: 't' });
  expect(shown.map(({ setting, value }) => [setting.key, value])).toEqual([
    ['shared', 't'],
    ['level', 'high'],
  ]);
});

test('choosing another preset keeps only the changes that mean the same there', () => {
  expect(withPreset(plugin, { shared: 't', level: 'medium', own: 'p' }, 'b')).toEqual({ preset: 'b', shared: 't' });
});

test('a form does not offer the option that stands for the preset’s default', () => {
  const general = { key: 'keepAlive', kind: 'choice', value: 'default', options: ['default', 'on', 'off'] } as const;
  const product = {
    protocol: { settings: [general] },
    presets: { ...presets, settingsFor: () => [{ ...general, value: 'on' }] },
  };
  expect(formSettings(product, {})).toEqual([
    { setting: { ...general, value: 'on', options: ['on', 'off'] }, value: 'on' },
  ]);
});
