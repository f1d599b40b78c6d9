/** The menu of examples, and a picture of each scheme. While a new plan is being computed, the previous one stays. */
import { useStore } from 'zustand';
import { appStrings } from '#app/strings/en.ts';
import { EXAMPLES, findExample, OPENING_PLAN } from '#app/tool-pages/placement/examples.ts';
import { openPlan, placement } from '#app/tool-pages/placement/placement-store.ts';
import { joinSentences } from '#base/prose.ts';
import { givenRingOf } from '#placement/lab/keys.ts';
import type { Answer } from '#placement/lab/stats.ts';
import { placementStrings } from '#placement/strings/strings.ts';
import { LanguageSwitch } from '#ui/shared/page/LanguageSwitch.tsx';
import page from '#ui/shared/page/page.module.css';
import { usePhone } from '#ui/shared/tool/Panel.tsx';
import { Choices, TitleMenu } from '#ui/shared/tool/TitleMenu.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { ChartView } from './ChartView.tsx';
import { paneTitle } from './pane-title.ts';
import styles from './placement.module.css';
import { showsNewest, type ResultsProps } from './results.ts';
import { placementViewStrings } from './strings/en.ts';

export function Stage({ results, isStale }: ResultsProps & { readonly isStale: boolean }) {
  const strings = useStrings(placementViewStrings);
  const { plan, answer, working, lit, asking } = useStore(placement);
  const isPhone = usePhone();
  const example = findExample(plan);
  const { dots, newest, moved, lost, unavailable, click } = strings.hints;
  const marks = results.flatMap(({ stats }) => {
    const { moves, loss, width } = stats;
    if (showsNewest(stats)) return newest;
    if (moves) return moved;
    if (!loss?.someCopy) return [];
    return width > 1 ? lost : unavailable;
  });
  const hint = asking
    ? strings.members.choose[asking]
    : joinSentences([dots, ...(lit ? marks.slice(0, 1) : []), click]);
  return (
    <>
      <div className={tool.row}>
        <TitleMenu title={example ? strings.example[example].title : strings.ownPlan}>
          <Choices
            label={strings.examples}
            options={EXAMPLES.map(({ id }) => [id, strings.example[id].title])}
            value={example ?? ''}
            onChange={(chosen) =>
              openPlan(chosen === 'first' ? OPENING_PLAN : EXAMPLES.find(({ id }) => id === chosen)!.plan)
            }
          />
        </TitleMenu>
        <span className={isPhone ? tool.end : styles.hint}>{isPhone ? <LanguageSwitch /> : hint}</span>
      </div>
      <div className={styles.panes} aria-busy={working} inert={isStale}>
        {answer?.paneStats.map((_, index) => (
          <Pane key={index} answer={answer} index={index} />
        ))}
      </div>
    </>
  );
}

function Pane({ answer, index }: { readonly answer: Answer; readonly index: number }) {
  const { schemes, errors } = useStrings(placementStrings);
  const { sentence } = useStrings(appStrings);
  const { onePoint, exercise } = useStrings(placementViewStrings);
  const language = useLabState((state) => state.language);
  const { panes, keys } = answer.question.plan;
  const { scheme, settings } = panes[index]!;
  const stats = answer.paneStats[index]!;
  const text = scheme === 'ring' && settings['points'] === 1 ? onePoint : schemes[scheme]!.text;
  const name = paneTitle(panes, index, language);
  return (
    <section className={styles.pane} aria-label={name}>
      {'id' in stats ? (
        <p className={page.problem} role="alert">
          {sentence(errors[stats.id]!(stats.params))}
        </p>
      ) : (
        <ChartView name={name} stats={stats} answer={answer} index={index} />
      )}
      <p className={styles.caption}>
        <b>{name}</b>
        <span>{givenRingOf(keys) ? exercise.rule : text}</span>
      </p>
    </section>
  );
}
