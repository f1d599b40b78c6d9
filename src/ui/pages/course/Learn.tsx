/** The view `#learn`. Each part of it is a section with a heading of its own. */
import { Challenges } from './exercises/Challenges.tsx';
import { Claims } from './claims/Claims.tsx';
import { Review } from './review/Review.tsx';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import { Contents } from './Contents.tsx';
import styles from './learn.module.css';
import { Lessons } from './Lessons.tsx';
import { ProgressSection } from './ProgressSection.tsx';
import { learnStrings } from './strings/strings.ts';

export function Learn({ title }: PageProps) {
  const strings = useStrings(learnStrings);
  return (
    <ViewFrame title={title} text={strings.text} close={strings.close}>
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
