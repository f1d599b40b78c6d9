/** How the four protocols differ. Each answer links to a run that shows it. */
import { Play } from 'lucide-react';
import { addressOfScenario, addressOfSplits } from '#app/site/address/site-address.ts';
import {
  OVERVIEW_PROTOCOLS,
  OVERVIEW_SCENARIOS,
  OVERVIEW_TOPICS,
  type OverviewProtocol,
  type OverviewTopic,
} from '#app/site/subjects/overview.ts';
import { coreSubjectStrings } from '#app/site/subjects/strings/core.ts';
import { subjectStrings } from '#app/site/subjects/strings/en.ts';
import { addressInManual } from '#model/manual.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './overview.module.css';
import { homeStrings } from './strings/en.ts';

function addressOfAnswer(protocol: OverviewProtocol, topic: OverviewTopic): string {
  if (topic === 'split') return addressOfSplits(protocol);
  return addressOfScenario({ protocol, scenario: OVERVIEW_SCENARIOS[protocol][topic], guided: true });
}

function reveal(section: HTMLElement | null): void {
  section?.scrollIntoView();
  section?.focus({ preventScroll: true });
}

export function Overview({ isWanted }: { readonly isWanted: boolean }) {
  const { title, text } = useStrings(subjectStrings).overview;
  const { topics, answers, multiPaxos } = useStrings(homeStrings).overview;
  const core = useStrings(coreSubjectStrings);
  return (
    <section ref={isWanted ? reveal : undefined} className={styles.overview} aria-label={title} tabIndex={-1}>
      <header>
        <h2>{title}</h2>
        <p>{text}</p>
      </header>
      <table>
        <thead>
          <tr>
            <td />
            {OVERVIEW_PROTOCOLS.map((protocol) => (
              <th key={protocol} scope="col">
                {core[protocol].title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {OVERVIEW_TOPICS.map((topic) => (
            <tr key={topic}>
              <th scope="row">{topics[topic]}</th>
              {OVERVIEW_PROTOCOLS.map((protocol) => (
                <td key={protocol}>
                  <a href={addressOfAnswer(protocol, topic)}>
                    <Play size={12} aria-hidden />
                    <span className={styles.protocol}>{core[protocol].short}</span>
                    {answers[protocol][topic]}
                  </a>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        <a href="#/multi-paxos/one-write">{multiPaxos.name}</a> {multiPaxos.text}{' '}
        <a href={addressInManual('comparing', 'raft-and-paxos')}>{multiPaxos.table}</a>
      </p>
    </section>
  );
}
