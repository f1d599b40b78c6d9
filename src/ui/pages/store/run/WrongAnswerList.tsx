/** The wrong answers of a run, by kind. Each opens on its request. */
import { useState } from 'react';
import { violationText } from '#app/plugins/property-strings.ts';
import { followRequest } from '#app/tool-pages/load/follow-request.ts';
import { wrongCountsOf } from '#app/tool-pages/load/results.ts';
import { useShownRun } from '#ui/pages/load/use-shown-run.ts';
import styles from '#ui/pages/store/store.module.css';
import { storePageStrings } from '#ui/pages/store/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import tool from '#ui/shared/tool/tool.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';

const FIRST_SHOWN = 2;

export function WrongAnswerList() {
  const lab = useLab();
  const strings = useStrings(storePageStrings).wrong;
  const { plugin, measurement, language } = useShownRun();
  const [limit, setLimit] = useState(FIRST_SHOWN);
  return wrongCountsOf(plugin, measurement, language).map(({ property, title, count }) => {
    const listed = measurement.result?.wrongAnswers?.listed.filter((wrong) => wrong.property === property);
    if (listed === undefined || count === 0) return null;
    return (
      <div key={property} className={styles.wrong}>
        <h3>{strings.counted(title, count)}</h3>
        <ul aria-label={title}>
          {listed.slice(0, limit).map((wrong, index) => (
            <li key={index}>
              <button
                type="button"
                className={tool.link}
                onClick={() => void followRequest(lab, plugin, measurement.spec, wrong.at, wrong)}
              >
                {strings.open(wrong.at / 1000)}
              </button>
              {violationText(plugin, language, property, wrong.params)}
            </li>
          ))}
        </ul>
        {limit < listed.length ? (
          <button type="button" className={controls.button} onClick={() => setLimit(limit * 4)}>
            {strings.more}
          </button>
        ) : (
          listed.length < count && <small>{strings.unlisted(count - listed.length)}</small>
        )}
      </div>
    );
  });
}
