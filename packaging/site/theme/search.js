/* Searches the manual in the browser, with the lunr that comes with mkdocs. Needs no web server. */
'use strict';

/** Returns a function from a question to the sections that answer it, the best first. */
function searcher(lunr, sections) {
  const pageOf = (section) => section.location.split('#')[0];
  const titles = new Map(sections.map((section) => [section.location, section.title]));
  const index = lunr(function () {
    this.field('title', { boost: 3 });
    this.field('page');
    this.field('text');
    sections.forEach((section, id) => {
      // A page's own entry repeats all its sections. References have hundreds of short ones.
      if (section.location.includes('#')) {
        const isGuide = !/reference\/\w+\.html|RATIONALE|WIRE/.test(section.location);
        this.add({ ...section, id, page: titles.get(pageOf(section)) }, { boost: isGuide ? 1 : 0.4 });
      }
    });
  });
  return (question) => {
    const words = lunr.tokenizer(question).map(lunr.trimmer).filter(lunr.stopWordFilter);
    return index
      .query((query) => words.forEach((word) => query.term(word.toString().replaceAll('*', ''))))
      .slice(0, 20)
      .map(({ ref }) => ({ ...sections[ref], page: titles.get(pageOf(sections[ref])) }));
  };
}

/** Fills the page of results for the question in its address. */
function showResults(search) {
  const question = new URLSearchParams(location.search).get('q') ?? '';
  const add = (parent, tag, fields) => parent.appendChild(Object.assign(document.createElement(tag), fields));
  // The index holds text as HTML has it, with entities.
  const plain = (html) => new DOMParser().parseFromString(html, 'text/html').body.textContent;
  const main = document.querySelector('main');
  const hits = search(question);
  document.querySelector('input[name=q]').value = question;
  if (hits.length === 0) add(main, 'p', { textContent: 'Nothing found. Try other words.' });
  for (const { location: href, page, title, text } of hits) {
    add(add(main, 'h3'), 'a', { href, textContent: plain(page === title ? title : `${page} › ${title}`) });
    add(main, 'p', { textContent: text.replace(/^(.{200}\S*)\s.*/s, '$1 …') });
  }
}
