// Finds out whether this device trusts the community's certificate, before a browser warns of it.
'use strict';
const visit = document.querySelector('.visit');
const home = new URL(document.body.dataset.https);

/** Returns the address by HTTPS of one by HTTP. */
function secure(address) {
  const url = new URL(address);
  url.protocol = 'https:';
  url.port = home.port;
  if (url.pathname === '/.cloudy/visit') url.pathname = '/';
  return url;
}

/** A browser tells a script no more than that this failed. */
function isTrusted(site) {
  const mark = new URL('/.cloudy/door', site);
  return fetch(mark, { mode: 'no-cors', cache: 'no-store' }).then(
    () => true,
    () => false,
  );
}

function device() {
  const agent = navigator.userAgent;
  // An iPad calls itself a Mac. Firefox on a computer has a list of its own.
  if (/iPhone|iPad/.test(agent) || (/Mac/.test(agent) && navigator.maxTouchPoints > 1)) return 'apple';
  const kinds = { android: /Android/, firefox: /Firefox/, windows: /Windows/, mac: /Mac/, linux: /Linux/ };
  return Object.keys(kinds).find((kind) => kinds[kind].test(agent));
}

function showOwnSteps() {
  const own = document.getElementById(device());
  if (!own) return;
  const others = [...document.querySelectorAll('details')].filter((steps) => steps !== own);
  const button = document.getElementById('others');
  const show = (all) => {
    others.forEach((steps) => (steps.hidden = !all));
    button.hidden = all;
  };
  own.open = true;
  show(false);
  button.onclick = () => show(true);
}

async function goOnOnceTrusted() {
  const site = secure(location.href);
  document.getElementById('on').href = site;
  if (!document.getElementById('others') || (await isTrusted(site))) return location.replace(site);
  visit.hidden = false;
  setTimeout(goOnOnceTrusted, 2000);
}

/** Has links lead by the page that notices it, while the certificate is missing. */
async function leadByTheVisit() {
  if (!document.getElementById('others') || (await isTrusted(home))) return;
  for (const link of document.querySelectorAll('a[href^="https:"]')) {
    if (('.' + link.hostname).endsWith('.' + home.hostname)) {
      link.href = `http://${link.hostname}:${location.port || 80}/.cloudy/visit`;
    }
  }
}

showOwnSteps();
if (visit) {
  // Who has the certificate sees nothing of this, unless HTTPS takes long to answer.
  visit.hidden = true;
  setTimeout(() => (visit.hidden = false), 3000);
}
void (visit ? goOnOnceTrusted() : leadByTheVisit());
