/**
 * A ceramic tile made from a name: the same name gives the same tile on every box. One quarter is
 * drawn and turned three times, so that tiles join into a wall. It helps to recognise, and proves
 * nothing. The reverse proxy's TilePicture draws the same.
 */

import { useId } from 'preact/hooks';

const [BLUE, YELLOW, WHITE, SKY, CLAY, GREEN, SAND, TEAL, PLUM] = [
  '#2346a5',
  '#f0b43c',
  '#fdfbf5',
  '#8fb4ea',
  '#cd5b3a',
  '#2b7f61',
  '#f3d3b4',
  '#17697a',
  '#6b3a66',
] as const;

/** Ground, first and second glaze; those from LIGHT on have a light ground. White would look like a missing corner. */
const GLAZES: [string, string, string][] = [
  [BLUE, YELLOW, SKY],
  [CLAY, YELLOW, BLUE],
  [GREEN, YELLOW, CLAY],
  [PLUM, SAND, CLAY],
  [TEAL, SKY, CLAY],
  ['#1c2b63', SKY, YELLOW],
  ['#cdb8dc', BLUE, PLUM],
  [YELLOW, BLUE, CLAY],
  [SKY, BLUE, YELLOW],
  [SAND, CLAY, TEAL],
  ['#b9d3b0', GREEN, YELLOW],
];
const LIGHT = 6;

/** What stands in a corner, in the first and in the second glaze. */
const CORNERS: [string, string][] = [
  ['M0 0h24A24 24 0 0 1 0 24z', 'M0 0h12A12 12 0 0 1 0 12z'],
  ['M0 0h26L0 26z', 'M0 0h13L0 13z'],
  ['M0 0C14 0 24 8 25 25 8 24 0 14 0 0z', 'M12 16a4 4 0 1 0 0-.1z'],
  ['M23 0A23 23 0 0 1 0 23v-5A18 18 0 0 0 18 0z', 'M0 0h11A11 11 0 0 1 0 11z'],
  ['M0 0h22v11H11v11H0z', 'M0 0h11v11H0z'],
  ['M0 0l29 7-15 7-7 15z', 'M0 0h8L0 8z'],
  ['M0 0h17a8 8 0 0 1-1 16A8 8 0 0 1 0 17z', 'M4 8a4 4 0 1 0 0-.1z'],
];

/** What stands in the middle of an edge; the next tile has its other half. */
const EDGES = ['', 'M32-7l7 7-7 7-7-7z', 'M26 0a6 6 0 0 0 12 0z', 'M32-1l4 10a4 4 0 0 1-8 0z'];

/** FNV-1a, stirred once more. */
function hash(name: string): number {
  let h = 57258;
  for (const byte of new TextEncoder().encode(name)) h = Math.imul(h ^ byte, 16777619);
  h = Math.imul(h ^ (h >>> 15), 2246822507);
  return (h ^ (h >>> 13)) >>> 0;
}

function Drawing({ name, letter }: { name: string; letter?: string | undefined }) {
  const h = hash(name);
  const [ground, first, second] = GLAZES[h % GLAZES.length]!;
  const [outer, inner] = CORNERS[(h >>> 8) % CORNERS.length]!;
  const isLight = h % GLAZES.length >= LIGHT;
  return (
    <>
      <path fill={ground} d="M0 0h64v64H0z" />
      {[0, 90, 180, 270].map((turn) => (
        <g transform={`rotate(${turn} 32 32)`}>
          <path fill={first} d={outer} />
          <path fill={second} d={inner + EDGES[(h >>> 16) % EDGES.length]} />
        </g>
      ))}
      {letter ? (
        <>
          <circle fill={isLight ? BLUE : WHITE} cx="32" cy="32" r="17" />
          <text
            x="32"
            y="39.5"
            text-anchor="middle"
            font-size="21"
            font-weight="700"
            fill={isLight ? WHITE : ground}
          >
            {letter}
          </text>
        </>
      ) : (
        <path fill={second} d="M32 23l9 9-9 9-9-9z" />
      )}
    </>
  );
}

/** The picture of something; without one, its tile, with the first letter of `title`. */
export function Picture({
  name,
  title = '',
  src,
  size = '',
}: {
  name: string;
  title?: string;
  src?: string | undefined;
  size?: '' | 's' | 'l';
}) {
  return src ? (
    <img class={`pic ${size}`} src={src} alt="" loading="lazy" />
  ) : (
    <svg class={`pic ${size}`} viewBox="0 0 64 64" aria-hidden="true">
      <Drawing name={name} letter={/[\p{L}\p{N}]/u.exec(title.toUpperCase())?.[0]} />
    </svg>
  );
}

/** A wall of one tile, each so many pixels wide. */
export function Wall({ name, tile }: { name: string; tile: number }) {
  const id = useId();
  return (
    <svg class="wall" aria-hidden="true">
      <pattern id={id} width={tile} height={tile} viewBox="0 0 64 64" patternUnits="userSpaceOnUse">
        <Drawing name={name} />
      </pattern>
      <rect width="100%" height="100%" fill={`url(#${id})`} />
    </svg>
  );
}
