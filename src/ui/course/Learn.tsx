/** The view `#learn`. Each part of it is a section with a heading of its own. */
import { Challenges } from '#ui/exercises/Challenges.tsx';
import { Claims } from '#ui/claims/Claims.tsx';
import { Review } from '#ui/review/Review.tsx';
import { ViewFrame } from '#ui/shell/ViewFrame.tsx';
import { useStrings } from '#ui/use-lab.ts';
import { Contents } from './Contents.tsx';
import styles from './learn.module.css';
import { Lessons } from './Lessons.tsx';
import { ProgressSection } from './ProgressSection.tsx';
import { learnStrings } from './strings/strings.ts';

export function Learn() {
  const strings = useStrings(learnStrings);
  return (
    <ViewFrame title={strings.title} text={strings.text} close={strings.close}>
      <div className={styles.body}>
        <Contents />
        <Lessons />
        <Review />
        <Challenges />
        <Claims />
        <ProgressSection />
      </div>
    </ViewFrame>
  );
}
