// Packs the dashboard into the folder named by the argument: index.html, its assets and the manual,
// compressed. What that folder had is deleted, so it must be new, empty, or made by this.
// Gets what package-lock.json names first, if that has changed since.
import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';

const here = dirname(fileURLToPath(import.meta.url));
process.chdir(here);
const folder = process.argv[2] ?? 'target';
const target = resolve(folder);
if (folder.startsWith('-')) {
  refuse(`there is no option ${folder}. Say a folder`);
} else if (
  existsSync(target) &&
  !existsSync(join(target, 'index.html.gz')) &&
  readdirSync(target).length > 0
) {
  refuse(`${target} was not made by this`);
}

function refuse(reason) {
  console.error(`Could not pack the dashboard: ${reason}.`);
  process.exit(2);
}

const installed = 'node_modules/.package-lock.json';
if (!existsSync(installed) || statSync(installed).mtimeMs < statSync('package-lock.json').mtimeMs) {
  execFileSync('npm', ['ci', '--silent'], { stdio: 'inherit' });
}

const services = join(here, '../../services');
const ofModules = (file) =>
  readdirSync(services)
    .sort()
    .map((id) => [id, join(services, id, file)])
    .filter(([, path]) => existsSync(path));

/** `rooms:FILE` is what that file gives in the folder `dashboard` of each module that has it. */
const rooms = {
  name: 'rooms',
  setup(build) {
    build.onResolve({ filter: /^rooms:/ }, ({ path }) => ({
      path: path.slice('rooms:'.length),
      namespace: 'rooms',
    }));
    build.onLoad({ filter: /./, namespace: 'rooms' }, ({ path }) => {
      const found = ofModules(join('dashboard', path));
      const imports = found.map(([, file], i) => `import m${i} from ${JSON.stringify(file)};`);
      const all = found.map(([id], i) => `${JSON.stringify(id)}: m${i}`);
      return { contents: `${imports.join('')} export default {${all}};`, resolveDir: here };
    });
  },
};

// An alias is resolved from this folder. Without one, a module's page would get its library from any
// node_modules above the checkout, and a second copy of Preact breaks that page.
const libraries = Object.keys(JSON.parse(readFileSync('package.json', 'utf8')).dependencies);

const { build } = await import('esbuild');
const { metafile, outputFiles } = await build({
  entryPoints: ['src/main.tsx', 'src/style.css'],
  outdir: target,
  entryNames: 'assets/[name]-[hash]',
  chunkNames: 'assets/[name]-[hash]',
  bundle: true,
  plugins: [rooms],
  alias: { cloudy: './src', ...Object.fromEntries(libraries.map((name) => [name, name])) },
  // With the paths that the type checker needs there would be two of each library.
  tsconfigRaw: { compilerOptions: { strict: true, useDefineForClassFields: false } },
  splitting: true,
  format: 'esm',
  target: 'es2021',
  minify: true,
  jsx: 'automatic',
  jsxImportSource: 'preact',
  metafile: true,
  write: false,
});

rmSync(target, { recursive: true, force: true });
mkdirSync(join(target, 'assets'), { recursive: true });
for (const file of outputFiles) {
  writeFileSync(`${file.path}.gz`, gzipSync(file.contents, { level: 9 }));
}
const built = (entry) =>
  'assets/' +
  basename(
    Object.entries(metafile.outputs).find(
      ([name, output]) => output.entryPoint === entry && !name.endsWith('.map'),
    )[0],
  );
// Named in the page, so that a slow link fetches them at once and not one after the other.
const needed = Object.values(metafile.outputs)
  .find((output) => output.entryPoint === 'src/main.tsx')
  .imports.filter((one) => one.kind === 'import-statement')
  .map((one) => `<link rel="modulepreload" href="assets/${basename(one.path)}" />`);
const page = readFileSync('src/index.html', 'utf8')
  .replace('</head>', `${needed.join('')}</head>`)
  .replace('style.css', built('src/style.css'))
  .replace('main.tsx', built('src/main.tsx'));
writeFileSync(join(target, 'index.html.gz'), gzipSync(page, { level: 9 }));
writeFileSync(
  join(target, 'favicon.svg.gz'),
  gzipSync(readFileSync('src/favicon.svg'), { level: 9 }),
);

// The agent renders alerts from the same translations.
mkdirSync(join(target, 'said'));
for (const name of ['said/ca.json', 'said/es.json']) {
  const files = [join('src', name), ...ofModules(join('dashboard', name)).map(([, file]) => file)];
  const all = Object.assign({}, ...files.map((file) => JSON.parse(readFileSync(file, 'utf8'))));
  writeFileSync(join(target, `${name}.gz`), gzipSync(JSON.stringify(all), { level: 9 }));
}
// And the command line the steps of jobs.
const steps = Object.entries(JSON.parse(readFileSync('src/said/en.json', 'utf8'))).filter(
  ([code]) => code.startsWith('step-'),
);
writeFileSync(
  join(target, 'said/steps.json.gz'),
  gzipSync(JSON.stringify(Object.fromEntries(steps))),
);

const manual = join(here, '../../docs');
mkdirSync(join(target, 'docs'));
const pages = readdirSync(manual)
  .filter((name) => name.endsWith('.md'))
  .map((name) => [name.slice(0, -'.md'.length), join(manual, name)]);
for (const [name, file] of [...pages, ...ofModules('README.md')]) {
  writeFileSync(join(target, 'docs', `${name}.md.gz`), gzipSync(readFileSync(file), { level: 9 }));
}
