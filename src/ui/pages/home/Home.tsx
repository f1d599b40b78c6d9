/** The home page: the five core subjects, common questions, the overview, and every subject by family. */
import { ArrowRight, Play } from 'lucide-react';
import { addressOfSubject, STORE } from '#app/tool-pages/load/load-address.ts';
import { EXAMPLE_NAMES } from '#app/own/examples/examples.ts';
import { COMMON_QUESTIONS } from '#app/site/subjects/questions.ts';
import { subjectStrings } from '#app/site/subjects/strings/en.ts';
import { groupByFamily, type FamilyMembers } from '#app/site/subjects/subjects.ts';
import type { Language } from '#model/language.ts';
import type { Family, Subject } from '#model/subject.ts';
import { FAMILY_COMPARISONS } from '#ui/pages/subjects/family-comparisons.ts';
import { historyRouteStrings } from '#ui/pages/histories/strings/route.ts';
import { FamilyPicture, tintOf, type PictureName } from '#ui/pages/subjects/FamilyPicture.tsx';
import { LiveCluster } from '#ui/pages/subjects/picture/LivePicture.tsx';
import { storeRouteStrings } from '#ui/pages/store/strings/route.ts';
import { commandLineRouteStrings } from '#ui/pages/tools/strings/route.ts';
import { traceRouteStrings } from '#ui/pages/traces/strings/route.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import { usePlugins } from '#ui/shared/loading/use-plugins.ts';
import { useSubjects } from '#ui/shared/loading/subjects.ts';
import content from '#ui/shared/page/content.module.css';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { CoreSubjects } from './CoreSubjects.tsx';
import styles from './home.module.css';
import { Overview } from './Overview.tsx';
import { homeStrings } from './strings/en.ts';

/** The search offers the other common questions. */
const SHOWN_QUESTIONS = 4;

/** `?family=locks` scrolls to that family, and `?overview` to the overview. */
export function Home({ query }: PageProps) {
  const strings = useStrings(homeStrings);
  const subjects = useSubjects();
  const parameters = new URLSearchParams(query);
  return (
    <ViewFrame
      title={strings.title}
      text={strings.text}
      picture={<FirstCluster subjects={subjects} />}
      actions={
        <>
          <a className={`${controls.primary} ${content.action}`} href="?opening">
            <Play size={14} aria-hidden />
            {strings.introduction}
          </a>
          <a className={`${controls.button} ${content.action}`} href="#/learn">
            {strings.course}
          </a>
        </>
      }
    >
      <CoreSubjects />
      <div className={styles.body}>
        <Questions />
        <Overview isWanted={parameters.has('overview')} />
        <Families subjects={subjects} wanted={parameters.get('family')} />
      </div>
    </ViewFrame>
  );
}

/** The first protocol is part of the first load, so its picture does not have to wait. */
function FirstCluster({ subjects }: { readonly subjects: readonly Subject[] }) {
  const { name } = plugins()[0]!;
  const { plugin } = usePlugins(name).known[0]!;
  return plugin && <LiveCluster plugin={plugin} scenario={subjects.find((other) => other.name === name)?.picture} />;
}

function Questions() {
  const title = useStrings(homeStrings).questions;
  const { questions } = useStrings(subjectStrings);
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      <ul className={styles.questions}>
        {COMMON_QUESTIONS.slice(0, SHOWN_QUESTIONS).map(({ id, family, address }) => (
          <li key={id} style={tintOf(family ?? 'own')}>
            <a href={address}>
              <strong>{questions[id].ask}</strong>
              <small>{questions[id].opens}</small>
              <ArrowRight size={16} aria-hidden />
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface Link {
  readonly address: string;
  readonly title: string;
  readonly question?: string;
}

const OWN_SYSTEM_TOOLS = [
  ['#/tools/history', historyRouteStrings],
  ['#/tools/trace', traceRouteStrings],
  ['#/tools/command-line', commandLineRouteStrings],
] as const;

/** The lock services share one entry, and the store has a second one for the page on which it is built. */
function entriesOf({ family, members }: FamilyMembers, language: Language): readonly Link[] {
  if (family === 'locks')
    return [{ address: addressOfSubject(members[0]!.name), title: subjectStrings[language].lockServices }];
  return members.flatMap(({ name, strings }) => [
    { ...strings[language], address: addressOfSubject(name) },
    ...(name === STORE ? [{ address: `#/${STORE}`, title: storeRouteStrings[language].title }] : []),
  ]);
}

function comparisonsOf(family: Family, language: Language): readonly Link[] {
  const comparison = FAMILY_COMPARISONS[family];
  return comparison === undefined ? [] : [{ address: comparison.address, title: comparison.strings[language].title }];
}

function Families({ subjects, wanted }: { readonly subjects: readonly Subject[]; readonly wanted: string | null }) {
  const strings = useStrings(homeStrings);
  const { families } = useStrings(subjectStrings);
  const language = useLabState((state) => state.language);
  return (
    <section aria-label={strings.subjects}>
      <h2>{strings.subjects}</h2>
      <ul className={styles.families}>
        {groupByFamily(subjects).map(({ family, members }) => (
          <Group
            key={family}
            picture={family}
            title={families[family]}
            links={[...entriesOf({ family, members }, language), ...comparisonsOf(family, language)]}
            isWanted={family === wanted}
          />
        ))}
        <Group
          picture="own"
          title={strings.own}
          links={OWN_SYSTEM_TOOLS.map(([address, route]) => ({ address, ...route[language] }))}
        />
        <Group
          picture="code"
          title={strings.write.title}
          links={[
            { address: '#/own', title: strings.write.editor(EXAMPLE_NAMES.length) },
            { address: '#/learn/raft', title: strings.write.track },
          ]}
        />
      </ul>
    </section>
  );
}

interface GroupProps {
  readonly picture: PictureName;
  readonly title: string;
  readonly links: readonly Link[];
  readonly isWanted?: boolean;
}

const scrollIntoView = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'center' });

function Group({ picture, title, links, isWanted = false }: GroupProps) {
  return (
    <li ref={isWanted ? scrollIntoView : undefined}>
      <FamilyPicture name={picture} />
      <h3>{title}</h3>
      <ul aria-label={title}>
        {links.map((link) => (
          <li key={link.address}>
            <a href={link.address} title={link.question}>
              {link.title}
            </a>
          </li>
        ))}
      </ul>
    </li>
  );
}
