/** The headline of a search: its progress or limits, the violation that it found, or the result of the liveness check. */
import { LoaderCircle, LogIn, Play } from 'lucide-react';
import type { ComponentProps } from 'react';
import { useStore } from 'zustand';
import type { Lab } from '#app/lab.ts';
import { describeRulesOff, type RuleOff } from '#app/narration/rules/rules-off.ts';
import { propertyTitle, violationText } from '#app/plugins/property-strings.ts';
import { exploration, isOutdated } from '#app/tool-pages/explore/explore.ts';
import type { Finding } from '#app/tool-pages/explore/job.ts';
import { openAtEnd, watchFinding } from '#app/tool-pages/explore/watch.ts';
import { joinSentences } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import type { RuleId } from '#model/protocol.ts';
import { RulesOffLabel } from '#ui/run/panels/rules/RulesOff.tsx';
import { Fact, Headline } from '#ui/shared/tool/Headline.tsx';
import { usePhone } from '#ui/shared/tool/Panel.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './explore.module.css';
import type { JobProps } from './job-props.ts';
import { LargeButton } from './LargeButton.tsx';
import { RunSentence } from './Schedule.tsx';
import { exploreStrings } from './strings/en.ts';
import { describeProgress, explainSearch, summariseSearch } from './summary.ts';
import type { Told } from './use-told.ts';

interface Props extends JobProps {
  /** `plan` is a job that has not been started. */
  readonly about: 'plan' | 'search' | 'liveness';
  readonly told: Told;
}

type Parts = ComponentProps<typeof Headline>;

/** All results share one `Headline`, so that screen readers announce when its sentence changes. */
export function SearchHeadline(props: Props) {
  const { job, plugin, about } = props;
  const lab = useLab();
  const isPhone = usePhone();
  const language = useLabState((state) => state.language);
  const hasChanged = useStore(exploration.store, isOutdated) && about !== 'plan';
  const { children, ...parts } =
    about === 'liveness'
      ? tellLiveness(props, language, lab)
      : job.finding === null
        ? tellSearch(props, language)
        : tellViolation(props, job.finding, language, lab);
  return (
    <Headline {...parts} aside={!isPhone && <SearchedRules {...props} />}>
      {hasChanged && <Fact tone="warn">{exploreStrings[language].changed(plugin.strings[language].name)}</Fact>}
      {children}
      {isPhone && <SearchedRules {...props} />}
    </Headline>
  );
}

const paragraphs = (texts: readonly (string | undefined)[]) =>
  texts.map((text, index) => text && <p key={index}>{text}</p>);

function tellSearch({ job, plugin, about }: Props, language: Language): Parts {
  const strings = exploreStrings[language];
  if (about === 'plan')
    return {
      name: strings.status.ready,
      text: strings.question(plugin.strings[language].name),
      children: [strings.kinds[job.request.kind].text, strings.invitation].map((text) => (
        <Fact key={text}>{text}</Fact>
      )),
    };
  const { facts, ...summary } = summariseSearch({ job, plugin }, language);
  return {
    ...summary,
    why: paragraphs(explainSearch({ job, plugin }, language)),
    children: facts.map(([text, tone], index) => (
      <Fact key={index} tone={tone}>
        {index === 0 && job.status === 'running' && <LoaderCircle size={16} className={styles.spinner} aria-hidden />}
        {text}
      </Fact>
    )),
  };
}

function tellViolation({ job, plugin, told }: Props, finding: Finding, language: Language, lab: Lab): Parts {
  const strings = exploreStrings[language];
  const { properties, rules } = plugin.strings[language];
  const { property, params, trace, seed } = finding;
  const run = typeof told === 'string' ? null : told;
  const interim = told === 'failed' ? violationText(plugin, language, property, params) : strings.foundOne;
  const { text, cause = '' } = run?.harm ?? { text: interim };
  const harm = text.slice(0, text.length - cause.length);
  return {
    name: strings.status.found,
    text,
    marked: (
      <>
        <span className={tool.bad}>{harm}</span>
        {run && <RunSentence text={text.slice(harm.length)} branch={run.branch} seq={-1} />}
      </>
    ),
    why: paragraphs([
      properties[property]?.text,
      ...trace.scenario.off.map((id) => rules[id] && strings.ruleOff(rules[id].title, rules[id].text)),
      describeProgress({ job, plugin }, language),
    ]),
    children: (
      <>
        <Fact>
          {joinSentences([
            strings.violates(propertyTitle(plugin, language, property)),
            ...(seed === undefined ? [] : [strings.foundBy(seed)]),
          ])}
        </Fact>
        <div className={styles.actions}>
          <LargeButton
            isPrimary
            icon={Play}
            label={strings.watch}
            run={() => void watchFinding(lab, plugin, finding)}
          />
          <LargeButton icon={LogIn} label={strings.openAt} run={() => void openAtEnd(lab, plugin, finding)} />
        </div>
      </>
    ),
  };
}

function tellLiveness({ job: { forever }, plugin }: Props, language: Language, lab: Lab): Parts {
  const { forever: strings, watch } = exploreStrings[language];
  const name = strings.ask;
  if (forever === null || forever === 'asking') return { name, text: strings.asking };
  if ('why' in forever) return { name, text: strings.failed(forever.why) };
  const { goals, verdict, early, states, loop, trace } = forever;
  const goal = goals.map((property) => propertyTitle(plugin, language, property));
  if (trace === null)
    return verdict === 'reached'
      ? { name, text: strings.reached(goal), children: <Fact tone="good">{strings.allChecked(states)}</Fact> }
      : { name, text: strings.unknown(goal), children: <Fact tone="warn">{strings.someChecked(states)}</Fact> };
  return {
    name,
    text: loop.length > 0 ? strings.lasso(goal) : strings.ends(goal),
    children: (
      <>
        <Fact>{early ? strings.early : strings.patient}</Fact>
        <div className={styles.actions}>
          <LargeButton isPrimary icon={Play} label={watch} run={() => void watchFinding(lab, plugin, { trace })} />
        </div>
      </>
    ),
  };
}

/** The run screen's label for the rules that are off. Switching one on repeats the search. */
function SearchedRules({ plugin, about }: Props) {
  const { switchOnHint } = useStrings(exploreStrings);
  const language = useLabState((state) => state.language);
  const draft = useStore(exploration.store, (state) => (about === 'plan' ? state.draft : state.searched));
  const titles = plugin.strings[language].rules;
  const rules = draft.off.map((id): RuleOff => ({ id, title: titles[id]?.title ?? id, kind: 'switched-off' }));
  const switchOn = (rule: RuleId): void => {
    exploration.change({ ...draft, off: draft.off.filter((id) => id !== rule) });
    void exploration.start(plugin);
  };
  if (rules.length === 0) return null;
  const tip = describeRulesOff(rules, language);
  const canSwitch = rules.map(() => about !== 'plan');
  return <RulesOffLabel rules={rules} tip={tip} hint={switchOnHint} canSwitch={canSwitch} switchOn={switchOn} />;
}
