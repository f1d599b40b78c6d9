import { useEffect, useState } from 'react';
import type { Handout } from '#app/play/handout.ts';
import type { Link } from '#app/share/codec.ts';
import { linkToHandout } from '#app/share/handout-link.ts';

/** The readers' link, which follows every keystroke. It is null until the first one is ready. */
export function useHandoutLink({ title, runs }: Handout): Link | null {
  const [link, setLink] = useState<Link | null>(null);
  useEffect(() => {
    let isWanted = true;
    void linkToHandout({ title, runs }).then((made) => isWanted && setLink(made));
    return () => {
      isWanted = false;
    };
  }, [title, runs]);
  return link;
}
