/** The page of the subject that the address names, such as `#/raft` or `#/subjects/raft`. */
import { useMemo } from 'react';
import { KEY_PLACEMENT } from '#app/site/subjects/subjects.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Subject } from '#model/subject.ts';
import { lazyPart } from '#ui/shared/loading/lazy.tsx';
import { Loading } from '#ui/shared/loading/Loading.tsx';
import { usePlugins } from '#ui/shared/loading/use-plugins.ts';
import { useSubjects } from '#ui/shared/loading/subjects.ts';
import { NotFound } from '#ui/shared/page/NotFound.tsx';
import page from '#ui/shared/page/page.module.css';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { outlineOfProtocol } from './outline.ts';
import { LiveCluster } from './picture/LivePicture.tsx';
import { subjectPageStrings } from './strings/en.ts';
import { SubjectView } from './SubjectView.tsx';

const PlacementSubject = lazyPart(async () => (await import('./PlacementSubject.tsx')).PlacementSubject);

export function SubjectPage({ path }: PageProps) {
  const strings = useStrings(subjectPageStrings);
  const subject = useSubjects().find(({ name }) => name === path.toLowerCase().replace(/^subjects\//, ''));
  if (subject === KEY_PLACEMENT) return <PlacementSubject />;
  if (subject !== undefined) return <LoadingProtocol subject={subject} />;
  return <NotFound path={path} href="#/" label={strings.browse} />;
}

function LoadingProtocol({ subject }: { readonly subject: Subject }) {
  const strings = useStrings(subjectPageStrings);
  const { title, question } = useStrings(subject.strings);
  const { known, retry } = usePlugins(subject.name);
  const { plugin, failed } = known[0]!;
  if (plugin !== null) return <Protocol subject={subject} plugin={plugin} />;
  if (!failed) return <Loading />;
  return (
    <ViewFrame title={title} text={question}>
      <p className={page.problem} role="alert">
        {strings.failed}{' '}
        <button type="button" className={controls.button} onClick={retry}>
          {strings.again}
        </button>
      </p>
    </ViewFrame>
  );
}

function Protocol({ subject, plugin }: { readonly subject: Subject; readonly plugin: ProtocolPlugin }) {
  const language = useLabState((state) => state.language);
  const outline = useMemo(() => outlineOfProtocol(subject, plugin, language), [subject, plugin, language]);
  return (
    <SubjectView
      subject={subject}
      outline={outline}
      picture={<LiveCluster plugin={plugin} scenario={subject.picture} />}
    />
  );
}
