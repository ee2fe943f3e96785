import { link } from '../router';

/** The button that leads to where something is mended or answered. */
export const Way = ({ to, word }: { to: string[]; word: string }) => (
  <a class="button" href={link(...to)} aria-label={`${word}: ${to.join(' ')}`}>
    {word}
  </a>
);
