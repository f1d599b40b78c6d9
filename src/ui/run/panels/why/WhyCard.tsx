/**
 * Explains the current event: what happened, which rule applied, where the paper describes it, and the consequences.
 */
import { propertyTitle, violationText } from '#app/plugins/property-strings.ts';
import { ArrowLeftToLine, ArrowRightToLine, CircleX } from 'lucide-react';
import { useMemo, useState } from 'react';
import { isAttached } from '#app/run/branch.ts';
import { verdictAt } from '#app/narration/verdicts/verdict.ts';
import { promiseStrings } from '#app/narration/verdicts/verdict-details.ts';
import { joinSentences } from '#base/prose.ts';
import { serversOf } from '#model/servers.ts';
import { operationsIn, ToOperations } from '#ui/run/panels/clients/ToOperations.tsx';
import { wrongText } from '#ui/run/panels/clients/wrong-text.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { Citation } from '#ui/shared/references/Citation.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useProtocolStrings, useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { causeOf, effectOf } from '#ui/run/timeline/causes.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { nowOf, useNow, type Now } from '#ui/run/now.ts';
import { useOperationNames } from '#ui/run/use-operation-names.ts';
import { switchRule } from '#ui/run/panels/rules/switch-rule.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import { LineLink } from '#ui/run/LineLink.tsx';
import { SourceLink } from '#ui/run/SourceLink.tsx';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import { describeMoment, type MomentText, type ExplainedNote } from './describe-moment.ts';
import styles from './WhyCard.module.css';

const ContradictedClaims = lazyPart(async () => (await import('./ContradictedClaims.tsx')).ContradictedClaims);

const LostValue = lazyPart(async () => (await import('#ui/run/attach/EventDetails.tsx')).LostValue);
const LatestInput = lazyPart(async () => (await import('#ui/run/attach/EventDetails.tsx')).LatestInput);

/** Further notes are listed by title until the user unfolds them. */
const FEW = 2;

/** Returns the description of the current event, computed once per event. */
export function useMomentText(): MomentText {
  const { branch, cursor } = useNow();
  const language = useLabState((state) => state.language);
  return useMemo(() => describeMoment(nowOf(branch, cursor), language), [branch, cursor, language]);
}

export function WhyCard() {
  const strings = useStrings(panelStrings);
  const { why } = useStrings(drawerStrings);
  const { duration } = useStrings(measureStrings);
  const now = useNow();
  const event = useMomentText();
  const [unfolded, setUnfolded] = useState(false);
  const stuck = useLabState(({ status }) => status === 'stuck');
  const [first, ...rest] = event.notes;
  const shown = unfolded ? rest : rest.slice(0, FEW - 1);
  return (
    <div className={styles.card}>
      <header className={styles.when}>
        <span>
          {strings.event(now.cursor)} · {duration(now.world.now)}
        </span>
        {event.by !== null && <span className={styles.by}>{event.by === 'hand' ? why.manual : why.planned}</span>}
        <Arrows now={now} />
      </header>
      {first !== undefined && <p className={styles.said}>{event.said.title}</p>}
      <Violations now={now} />
      <GuaranteeViolated now={now} />
      {event.refused !== null && (
        <>
          <h2 className={styles.title}>{event.refused.title}</h2>
          <p>{event.refused.text}</p>
        </>
      )}
      {first === undefined ? event.refused === null && <Said said={event.said} /> : <Note entry={first} first />}
      {event.torn !== null && <p className={styles.warning}>{event.torn}</p>}
      {event.error !== null && (
        <p className={styles.bad}>
          {why.threw(event.node!)} <code>{event.error}</code> <LineLink message={event.error} />
        </p>
      )}
      {shown.map((entry, index) => (
        <Note key={index} entry={entry} />
      ))}
      {rest.length > shown.length && (
        <button type="button" className={`${controls.link} ${styles.link}`} onClick={() => setUnfolded(true)}>
          {why.also(rest.slice(shown.length).map(({ title }) => title))}
        </button>
      )}
      {event.changes !== null && event.changes.length > 0 && <Paragraph text={joinSentences(event.changes)} />}
      {(event.sent.length > 0 || event.lost.length > 0) && (
        <p className={styles.traffic}>{joinSentences([...event.sent, ...event.lost])}</p>
      )}
      {now.moment.choice?.type === 'say' && (
        <LazyPart>
          <LatestInput />
        </LazyPart>
      )}
      {event.node !== null && serversOf(now.branch).includes(event.node) && (
        <p className={styles.toCode}>
          <SourceLink />
        </p>
      )}
      <Claims />
      {stuck && (
        <div className={styles.further}>
          <h2 className={styles.title}>{why.stuck.title}</h2>
          <p>{why.stuck.text}</p>
        </div>
      )}
    </div>
  );
}

function Said({ said: { title, text, code } }: Pick<MomentText, 'said'>) {
  return (
    <>
      <h2 className={styles.title}>{title}</h2>
      {text !== null && <Paragraph text={text} />}
      {code !== undefined && <p className={styles.code}>{code}</p>}
    </>
  );
}

/** Claims are hidden during playback, when they could not be read, and in an embedded lab, which has no claims page. */
function Claims() {
  const shown = useLabState(
    ({ status, embedded, cursor }) => status !== 'playing' && !embedded && !isSavedPage && cursor > 0,
  );
  return (
    shown && (
      <LazyPart>
        <ContradictedClaims />
      </LazyPart>
    )
  );
}

function Paragraph(props: React.ComponentProps<typeof GlossaryText>) {
  return (
    <p>
      <GlossaryText {...props} />
    </p>
  );
}

/** One paragraph per note, with its source at the end, so that an event with several notes still fits. */
function Note({ entry, first = false }: { readonly entry: ExplainedNote; readonly first?: boolean }) {
  const { title, text, then, source, rule } = entry;
  return (
    <div className={first ? undefined : styles.further}>
      <h2 className={styles.title}>
        <GlossaryText text={title} beside={`${text} ${then ?? ''}`} />
      </h2>
      <p>
        <GlossaryText text={then === undefined ? text : joinSentences([text, then])} />{' '}
        <span className={styles.source}>
          {source !== null && <Citation text={source} />} {rule !== null && <RuleSwitch rule={rule} />}
        </span>
      </p>
    </div>
  );
}

function RuleSwitch({ rule }: { readonly rule: string }) {
  const lab = useLab();
  const strings = useStrings(drawerStrings);
  const protocolStrings = useProtocolStrings();
  const scenario = useLabState(({ branch }) => branch.scenario);
  const title = protocolStrings.rules[rule]?.title ?? rule;
  return (
    <button
      type="button"
      className={`${controls.link} ${styles.link}`}
      title={strings.why.ruleTitle(title)}
      onClick={() => void switchRule(lab, rule)}
    >
      {scenario.off.includes(rule) ? strings.why.ruleOff : strings.why.ruleOn}
    </button>
  );
}

function Violations({ now: { checkState, cursor, history, branch } }: { readonly now: Now }) {
  const strings = useStrings(drawerStrings);
  const language = useLabState((state) => state.language);
  const named = useOperationNames();
  return checkState.violated
    .filter(({ seq }) => seq === cursor)
    .map(({ property, params }, index, verdicts) => (
      <div key={property} className={styles.violation}>
        <h2 className={styles.title}>
          <CircleX size={15} aria-hidden /> {strings.why.violated(propertyTitle(branch.plugin, language, property))}
        </h2>
        <Paragraph text={named(violationText(branch.plugin, language, property, params))} />
        {isAttached(branch) && (
          <LazyPart>
            <LostValue verdict={verdicts[index]!} />
          </LazyPart>
        )}
        <ToOperations history={history} ops={operationsIn(params, history)} />
      </div>
    ));
}

/** Reports a wrong result that a client received at this event. */
function GuaranteeViolated({ now: { branch, cursor } }: { readonly now: Now }) {
  const {
    clients: { verdict: strings },
    why,
  } = useStrings(drawerStrings);
  const language = useLabState((state) => state.language);
  const { wrong, violated, promise } = verdictAt(branch, cursor);
  if (violated !== cursor) return null;
  const { title, violation } = promiseStrings(language, promise);
  return (
    <div className={styles.violation}>
      <h2 className={styles.title}>
        <CircleX size={15} aria-hidden /> {why.violated(title)}
      </h2>
      <p>{promise === 'linearizable' && wrong !== null ? wrongText(wrong, strings) : violation}</p>
    </div>
  );
}

/** The buttons that follow the happens-before relation to the event's cause or effect. */
function Arrows({ now: { branch, cursor } }: { readonly now: Now }) {
  const lab = useLab();
  const { why } = useStrings(drawerStrings);
  const cause = useMemo(() => causeOf(branch.moments, cursor), [branch, cursor]);
  return (
    <span className={styles.arrows}>
      <button
        type="button"
        className={styles.arrow}
        disabled={cause === null}
        title={cause === null ? why.noCause : undefined}
        onClick={() => lab.seek(cause!.seq)}
      >
        <ArrowLeftToLine size={14} aria-hidden /> {why.cause}
      </button>
      <Effect />
    </span>
  );
}

/** A separate component, because only this button must re-render when the run grows. */
function Effect() {
  const lab = useLab();
  const { why } = useStrings(drawerStrings);
  const effect = useLabState(({ branch, cursor, length, status }) =>
    status === 'playing' ? -1 : (effectOf(branch.moments, cursor, length)?.seq ?? -1),
  );
  return (
    <button type="button" className={styles.arrow} disabled={effect < 0} onClick={() => lab.seek(effect)}>
      {why.effect} <ArrowRightToLine size={14} aria-hidden />
    </button>
  );
}
