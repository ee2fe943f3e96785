// ask.cjs SITE QUESTIONS: prints each question with the site's first hit.
const { readFileSync } = require('node:fs');
const { runInNewContext } = require('node:vm');

const [site, questions] = process.argv.slice(2);
const scripts = ['search/lunr.js', 'search/sections.js', 'search.js'];
const code = scripts.map((name) => readFileSync(`${site}/${name}`, 'utf8')).join(';\n');
const search = runInNewContext(`${code}; searcher(lunr, sections)`);
for (const line of readFileSync(questions, 'utf8').trim().split('\n')) {
  const [question] = line.split(' | ');
  console.log(`${question} | ${search(question)[0]?.location}`);
}
