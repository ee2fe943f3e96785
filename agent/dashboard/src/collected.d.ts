/** The build collects the files of one name from the folders of all modules, by their ids. */
declare module 'rooms:index.ts' {
  const all: Record<string, import('./rooms').Room>;
  export default all;
}
declare module 'rooms:attention.tsx' {
  const all: Record<string, import('./rooms').Attention>;
  export default all;
}
declare module 'rooms:start.tsx' {
  const all: Record<string, import('./rooms').Steps>;
  export default all;
}
declare module 'rooms:stack.tsx' {
  const all: Record<string, import('./rooms').StackCard>;
  export default all;
}
declare module 'rooms:advanced.tsx' {
  const all: Record<string, import('./rooms').StackCard>;
  export default all;
}
declare module 'rooms:said/*' {
  const all: Record<string, Record<string, string>>;
  export default all;
}

declare module 'rooms:backups.tsx' {
  const all: Record<string, import('./rooms').Elsewhere>;
  export default all;
}

declare module 'rooms:form.lang.ts' {
  const all: Record<string, () => import('./rooms').FormLabels>;
  export default all;
}
