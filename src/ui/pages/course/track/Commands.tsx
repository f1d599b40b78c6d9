import content from '#ui/shared/page/content.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { trackStrings } from './strings/en.ts';

/** Commands to copy. The package is not in the public registry, so they come with a link to its installation. */
export function Commands({ text }: { readonly text: string }) {
  return (
    <>
      <pre className={content.code}>{text}</pre>
      <p>
        <a className={content.link} href="#/tools/command-line">
          {useStrings(trackStrings).page.install}
        </a>
      </p>
    </>
  );
}
