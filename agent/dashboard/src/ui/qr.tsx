import { encode } from 'uqr';

/** A QR code; around it is the light margin that cameras need. */
export function Code({ squares, label }: { squares: string[]; label: string }) {
  const size = squares.length + 8;
  const dark = squares.flatMap((row, y) =>
    [...row].flatMap((square, x) => (square === '#' ? [`M${x + 4} ${y + 4}h1v1h-1z`] : [])),
  );
  return (
    <figure class="qr">
      <svg
        viewBox={`0 0 ${size} ${size}`}
        role="img"
        aria-label={label}
        shape-rendering="crispEdges"
      >
        <rect width={size} height={size} fill="#fff" />
        <path d={dark.join('')} fill="#000" />
      </svg>
      <figcaption>{label}</figcaption>
    </figure>
  );
}

/** The same of a text. */
export function CodeOf({ text, label }: { text: string; label: string }) {
  const { data } = encode(text, { border: 0, ecc: 'M' });
  return (
    <Code
      squares={data.map((row) => row.map((dark) => (dark ? '#' : ' ')).join(''))}
      label={label}
    />
  );
}
