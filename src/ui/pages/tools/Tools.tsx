/** The list of tools. */
import type { CSSProperties } from 'react';
import { Card } from '#ui/shared/page/Card.tsx';
import content from '#ui/shared/page/content.module.css';
import { Section } from '#ui/shared/page/Section.tsx';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { openRunDialog } from './open-run-dialog.ts';
import { toolsStrings } from './strings/en.ts';
import { TOOL_DIALOGS, TOOL_PAGES } from './tool-pages.ts';

const FOUR_COLUMNS = { '--card-width': '260px' } as CSSProperties;

export function Tools({ title }: PageProps) {
  const lab = useLab();
  const strings = useStrings(toolsStrings);
  const language = useLabState((state) => state.language);
  return (
    <ViewFrame title={title} text={strings.text}>
      {(['design', 'own', 'protocols'] as const).map((section) => (
        <Section key={section} title={strings.sections[section]}>
          <ul className={content.cards} style={FOUR_COLUMNS}>
            {TOOL_PAGES[section].map(({ id, path, route, Icon }) => (
              <Card
                key={id}
                title={route[language].title}
                text={strings.pages[id]}
                icon={<Icon aria-hidden />}
                opens={`#/${path}`}
              />
            ))}
          </ul>
        </Section>
      ))}
      <Section title={strings.sections.run}>
        <ul className={content.cards} style={FOUR_COLUMNS}>
          {TOOL_DIALOGS.map(({ type, Icon }) => (
            <Card
              key={type}
              {...strings.dialogs[type]}
              icon={<Icon aria-hidden />}
              opens={() => void openRunDialog(lab, { type })}
            />
          ))}
        </ul>
      </Section>
    </ViewFrame>
  );
}
