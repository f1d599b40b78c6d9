/** The wrong answers of a run, by kind. Each opens on its request. */
import { useState } from 'react';
import { violationText } from '#app/plugins/property-strings.ts';
import type { Measurement } from '#app/tool-pages/load/measurements.ts';
import { followRequest } from '#app/tool-pages/load/follow-request.ts';
import { wrongCountsOf } from '#app/tool-pages/load/results.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { Segments } from '#ui/pages/load/Segments.tsx';
import styles from '#ui/pages/store/store.module.css';
import { storePageStrings } from '#ui/pages/store/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';

const FIRST_SHOWN = 5;

export function WrongAnswerList({
  plugin,
  measurement,
}: {
  readonly plugin: ProtocolPlugin;
  readonly measurement: Measurement;
}) {
  const lab = useLab();
  const strings = useStrings(storePageStrings).wrong;
  const language = useLabState((state) => state.language);
  const [chosen, setChosen] = useState<string | null>(null);
  const [limit, setLimit] = useState(FIRST_SHOWN);
  const all = measurement.result?.wrongAnswers;
  const kinds = wrongCountsOf(plugin, measurement, language).filter(({ count }) => count > 0);
  const kind = kinds.find(({ property }) => property === chosen) ?? kinds[0];
  if (all === undefined || kind === undefined) return null;
  const listed = all.listed.filter(({ property }) => property === kind.property);
  return (
    <details className={styles.wrong}>
      <summary>{strings.list(all.total)}</summary>
      {kinds.length > 1 && (
        <Segments
          label={strings.kind}
          options={kinds.map(({ property, title, count }) => [property, strings.counted(title, count)])}
          value={kind.property}
          onChange={setChosen}
        />
      )}
      <ul aria-label={kind.title}>
        {listed.slice(0, limit).map((wrong, index) => (
          <li key={index}>
            <button
              type="button"
              className={controls.link}
              onClick={() => void followRequest(lab, plugin, measurement.spec, wrong.at, wrong)}
            >
              {strings.open(wrong.at / 1000)}
            </button>
            {violationText(plugin, language, wrong.property, wrong.params)}
          </li>
        ))}
      </ul>
      {limit < listed.length ? (
        <button type="button" className={controls.button} onClick={() => setLimit(limit * 4)}>
          {strings.more}
        </button>
      ) : (
        listed.length < kind.count && <small>{strings.unlisted(kind.count - listed.length)}</small>
      )}
    </details>
  );
}
