/** What modules that are on have for the first page. Their code comes only then. */
import { useEffect, useState } from 'preact/hooks';
import rooms from 'rooms:index.ts';
import type { Attention, Line } from '../rooms';
import type { Module } from '../types';

interface Props {
  module: Module;
  tell: (lines: Line[]) => void;
}

function Heard({ module, tell, useLines }: Props & { useLines: Attention }) {
  const lines = useLines(module);
  useEffect(() => tell(lines), [lines.map((one) => one.id + one.name + one.text).join()]);
  return null;
}

function Fetched(props: Props) {
  const [code, set] = useState<{ default: Attention }>();
  // The page does without if it does not come.
  useEffect(() => void rooms[props.module.id]!.waiting!().then(set, () => {}), []);
  return code ? <Heard {...props} useLines={code.default} /> : null;
}

/** Returns their lines, and what must be drawn for these to come. */
export function useWaiting(modules: Module[]) {
  const [lines, set] = useState<Record<string, Line[]>>({});
  const on = modules.filter((one) => one.enabled && rooms[one.id]?.waiting);
  return [
    on.flatMap((one) => lines[one.id] ?? []),
    on.map((one) => (
      <Fetched
        key={one.id}
        module={one}
        tell={(its) => set((all) => ({ ...all, [one.id]: its }))}
      />
    )),
  ] as const;
}
