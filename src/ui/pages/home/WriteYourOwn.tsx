/** Links to the editor, the track and the examples. They are plain addresses, so the home page loads none of their code. */
import { Code } from 'lucide-react';
import { addressOfExampleCode, EXAMPLE_NAMES } from '#app/own/examples/examples.ts';
import { exampleStrings } from '#app/own/examples/strings/en.ts';
import content from '#ui/shared/page/content.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './home.module.css';
import { homeStrings } from './strings/en.ts';

export function WriteYourOwn() {
  const strings = useStrings(homeStrings).write;
  const examples = useStrings(exampleStrings);
  return (
    <section className={styles.write} aria-label={strings.title}>
      <div className={styles.rowHead}>
        <h2>{strings.title}</h2>
        <p>{strings.text}</p>
      </div>
      <div className={styles.writeActions}>
        <a className={`${controls.button} ${content.action}`} href="#/own">
          <Code size={14} aria-hidden />
          {strings.editor}
        </a>
        <a className={`${controls.button} ${content.action}`} href="#/learn/raft">
          {strings.track}
        </a>
      </div>
      <ul className={styles.tiles} aria-label={strings.examples}>
        {EXAMPLE_NAMES.map((name) => (
          <li key={name}>
            <a
              href={addressOfExampleCode(name)}
              title={examples[name].text}
              aria-label={strings.example(examples[name].title)}
            >
              {examples[name].title}
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
