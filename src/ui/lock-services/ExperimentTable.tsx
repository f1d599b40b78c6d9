/** A row an experiment, a column a service. A cell opens its run; a row plays two services side by side. */
import { Columns2, TriangleAlert } from 'lucide-react';
import { useId, useState } from 'react';
import { EXPERIMENT_IDS, type ExperimentId, type LockService } from '#app/lock-services/experiments.ts';
import { isHarmful } from '#app/lock-services/harm.ts';
import { openCell, openCells, type Cell } from '#app/lock-services/open.ts';
import { lockServiceWords } from '#app/lock-services/strings/strings.ts';
import type { LoadedExhibit } from '#ui/shell/plugins.ts';
import controls from '#ui/theme/controls.module.css';
import { useLab, useLabState, useWords } from '#ui/use-lab.ts';
import styles from './lock-services.module.css';
import { useColumns, type Column } from './use-columns.ts';
import { lockServicesViewWords } from './strings/strings.ts';

interface Service {
  readonly name: LockService;
  readonly title: string;
  readonly column: Column | undefined;
  /** Its code could not be fetched. */
  readonly failed: boolean;
}

export function ExperimentTable({ services: loaded }: { readonly services: readonly LoadedExhibit[] }) {
  const words = useWords(lockServicesViewWords).table;
  const language = useLabState((state) => state.language);
  const columns = useColumns(loaded);
  const heading = useId();
  const [chosen, setChosen] = useState<readonly [LockService, LockService]>(['zookeeper-lock', 'redlock']);
  const services = loaded.map(({ name, exhibit, failed }): Service => ({
    name: name as LockService,
    title: exhibit?.words[language].name ?? name,
    column: columns.get(name),
    failed,
  }));
  const pair = chosen.flatMap((name) => services.filter((service) => service.name === name));
  return (
    <section className={styles.section} aria-labelledby={heading}>
      <h3 id={heading}>{words.title}</h3>
      <p className={styles.soft}>{words.text}</p>
      <div className={styles.pair}>
        <Choice
          label={words.first}
          services={services}
          value={chosen[0]}
          choose={(name) => setChosen([name, chosen[1]])}
        />
        <Choice
          label={words.second}
          services={services}
          value={chosen[1]}
          choose={(name) => setChosen([chosen[0], name])}
        />
      </div>
      <div className={styles.scroller}>
        <table
          aria-labelledby={heading}
          aria-busy={services.some(({ column, failed }) => column === undefined && !failed)}
        >
          <thead>
            <tr>
              <th scope="col">{words.experiment}</th>
              {services.map(({ name, title }) => (
                <th key={name} scope="col">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {EXPERIMENT_IDS.map((id) => (
              <tr key={id}>
                <RowHead id={id} pair={pair} />
                {services.map((service) => (
                  <td key={service.name}>
                    {service.column === undefined ? (
                      <span className={styles.coming}>{service.failed ? words.notLoaded : words.coming}</span>
                    ) : (
                      <Result id={id} service={service} cell={service.column[id]} />
                    )}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

function Choice({
  label,
  services,
  value,
  choose,
}: {
  readonly label: string;
  readonly services: readonly Service[];
  readonly value: LockService;
  readonly choose: (name: LockService) => void;
}) {
  return (
    <label>
      {label}
      <select className={controls.field} value={value} onChange={({ target }) => choose(target.value as LockService)}>
        {services.map(({ name, title }) => (
          <option key={name} value={name}>
            {title}
          </option>
        ))}
      </select>
    </label>
  );
}

function RowHead({ id, pair: [first, second] }: { readonly id: ExperimentId; readonly pair: readonly Service[] }) {
  const lab = useLab();
  const words = useWords(lockServicesViewWords).table;
  const { title, text } = useWords(lockServiceWords).experiments[id];
  const [a, b] = [first?.column?.[id], second?.column?.[id]];
  const name = words.bothNamed(title, first?.title ?? '', second?.title ?? '');
  return (
    <th scope="row">
      <div className={styles.rowHead}>
        <div>
          {title}
          <span className={styles.soft}>{text}</span>
        </div>
        <button
          type="button"
          className={controls.icon}
          aria-label={name}
          title={name}
          disabled={a === undefined || b === undefined}
          onClick={() => void openCells(lab, a!, b!, title)}
        >
          <Columns2 size={16} aria-hidden />
        </button>
      </div>
    </th>
  );
}

function Result({ id, service, cell }: { readonly id: ExperimentId; readonly service: Service; readonly cell: Cell }) {
  const lab = useLab();
  const words = useWords(lockServicesViewWords).table;
  const { experiments, finding } = useWords(lockServiceWords);
  const { title, text, expected } = experiments[id];
  const found = finding(cell.finding);
  const harmful = isHarmful(cell.finding);
  return (
    <button
      type="button"
      className={styles.cell}
      data-harmful={harmful || undefined}
      aria-label={words.cell(found, service.title, title, expected[service.name])}
      onClick={() => void openCell(lab, cell, words.about(title, text, found))}
    >
      <strong>
        {harmful && <TriangleAlert size={13} aria-hidden />}
        {found}
      </strong>
      <span className={styles.soft}>{expected[service.name]}</span>
    </button>
  );
}
