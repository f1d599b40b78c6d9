/** The pages under `#/learn`. */
import { ListChecks, MonitorPlay, PencilLine, Play } from 'lucide-react';
import { COURSE } from '#app/learn/course/course.ts';
import { splitStrings } from '#app/learn/handout/strings/en.ts';
import { addressOfSplits } from '#app/site/address/site-address.ts';
import { openRunDialog } from '#ui/pages/tools/open-run-dialog.ts';
import { toolsStrings } from '#ui/pages/tools/strings/en.ts';
import { Card } from '#ui/shared/page/Card.tsx';
import { Section } from '#ui/shared/page/Section.tsx';
import content from '#ui/shared/page/content.module.css';
import { NotFound } from '#ui/shared/page/NotFound.tsx';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { Claims } from './claims/Claims.tsx';
import { Challenges } from './exercises/Challenges.tsx';
import styles from './learn.module.css';
import { AllLessons, ShortCourse } from './Lessons.tsx';
import { ProgressSection } from './ProgressSection.tsx';
import { Review } from './review/Review.tsx';
import { learnStrings } from './strings/en.ts';
import { Track } from './track/Track.tsx';
import { Commands } from './track/Commands.tsx';
import { WorksheetButton } from './worksheet/WorksheetButton.tsx';

/** The page for teachers. */
function Teachers() {
  const lab = useLab();
  const strings = useStrings(learnStrings).teachers;
  const { exercise } = useStrings(toolsStrings).dialogs;
  return (
    <>
      <Section title={strings.uses}>
        <ul className={`${content.cards} ${styles.uses}`}>
          <Card {...strings.introduction} icon={<Play aria-hidden />} opens="?opening" />
          <Card {...strings.present} icon={<MonitorPlay aria-hidden />} opens={`?present#lesson=${COURSE[0]!.id}`} />
          <Card {...strings.assign} icon={<ListChecks aria-hidden />} opens="#/learn" />
          <Card
            {...exercise}
            icon={<PencilLine aria-hidden />}
            opens={() => void openRunDialog(lab, { type: 'exercise' })}
          />
        </ul>
      </Section>
      <Section {...strings.worksheets}>
        <WorksheetButton />
      </Section>
      <Section {...strings.grading}>
        <Commands text={strings.gradeCommand} />
      </Section>
    </>
  );
}

function Splits() {
  const { title, summary } = useStrings(splitStrings);
  return (
    <Section title={title} text={summary}>
      <a className={`${controls.button} ${content.action}`} href={addressOfSplits()}>
        <Play size={14} aria-hidden />
        {useStrings(learnStrings).openHandout}
      </a>
    </Section>
  );
}

const PARTS = ['course', 'challenges', 'raft', 'misconceptions', 'teachers'] as const;

export function Learn({ title, path, query }: PageProps) {
  const strings = useStrings(learnStrings);
  // Saved links to a myth have the form `#learn?claim=…`.
  const isClaim = new URLSearchParams(query).has('claim');
  const part = PARTS.find((name) => name === path) ?? (isClaim ? 'misconceptions' : 'course');
  if (path !== '' && path !== part)
    return <NotFound path={`learn/${path}`} href="#/learn" label={strings.parts.course.title} />;
  return (
    <ViewFrame key={part} title={part === 'course' ? title : strings.parts[part].title} text={strings.parts[part].text}>
      <nav className={styles.tabs} aria-label={title}>
        {PARTS.map((name) => (
          <a
            key={name}
            href={name === 'course' ? '#/learn' : `#/learn/${name}`}
            aria-current={name === part ? 'page' : undefined}
          >
            {name === 'raft' ? strings.parts.raft.tab : strings.parts[name].title}
          </a>
        ))}
      </nav>
      {part === 'course' && (
        <>
          <ShortCourse />
          <Splits />
          <AllLessons />
          <div className={content.columns}>
            <Review />
            <ProgressSection />
          </div>
        </>
      )}
      {part === 'challenges' && <Challenges />}
      {part === 'raft' && <Track />}
      {part === 'misconceptions' && <Claims key={query} />}
      {part === 'teachers' && <Teachers />}
    </ViewFrame>
  );
}
