// Sends the first form without losing what was typed, waits for the dashboard, and signs in there.
const form = document.querySelector('form');
const parsed = async (response) => new DOMParser().parseFromString(await response.text(), 'text/html');

async function post(path, body, more = {}) {
  const headers = { 'Content-Type': 'application/json', ...more };
  return (await fetch(path, { method: 'POST', headers, body: JSON.stringify(body) })).json();
}

async function signIn(password) {
  // The dashboard looks for a session only where this is set.
  localStorage.setItem('cloudy.signed-in', 'yes');
  const { csrf } = await post('/v1/login', { login: 'admin', password });
  // The guide shows it, or else offers to create one.
  const { code } = await post('/v1/recovery-code', { password }, { 'X-Cloudy-Csrf': csrf });
  if (code) sessionStorage.setItem('cloudy.recovery-code', code);
  location.hash = '#/start';
}

async function awaitDashboard(password) {
  try {
    const response = await fetch('/healthz', { cache: 'no-store' });
    const isUp = response.headers.get('content-type')?.includes('json');
    if (isUp && password) await signIn(password);
    // The form is back with a problem if a restore has failed.
    if (isUp || (await parsed(response)).querySelector('.problem')) return location.reload();
  } catch {
    // Nobody answers yet.
  }
  setTimeout(awaitDashboard, 1000, password);
}

async function send(event) {
  event.preventDefault();
  const [button, problems] = [form.querySelector('button'), form.querySelector('#problems')];
  const body = new URLSearchParams(new FormData(form));
  // The field of a choice that was left again is hidden, and must not count.
  body.delete(body.get('how') === 'join' ? 'community' : 'invitation');
  button.disabled = true;
  try {
    const response = await fetch('/', { method: 'POST', body });
    const page = await parsed(response);
    if (!response.ok) return problems.replaceChildren(...page.querySelector('#problems').children);
    document.querySelector('main').replaceWith(page.querySelector('main'));
    void awaitDashboard(body.get('how') !== 'restore' && body.get('password'));
  } catch {
    problems.textContent = problems.dataset.offline;
  } finally {
    button.disabled = false;
  }
}

/** Editors on Windows may have saved it as UTF-16. */
async function readSheet({ target: { files } }) {
  if (!files[0]) return;
  const bytes = new Uint8Array(await files[0].slice(0, 8192).arrayBuffer());
  const encoding = { 0xff: 'utf-16le', 0xfe: 'utf-16be' }[bytes[0]] ?? 'utf-8';
  form.elements.sheet.value = new TextDecoder(encoding).decode(bytes);
}

/** The QR code has the setup code in the fragment, which no server and no Referer gets. */
function takeCode() {
  if (!/^#[a-z0-9-]+$/.test(location.hash)) return;
  form.elements.code.value = location.hash.slice(1);
  history.replaceState(null, '', '/');
  form.elements.name.focus();
}

if (form) {
  takeCode();
  onhashchange = takeCode;
  form.onsubmit = send;
  form.elements.show.onchange = ({ target }) => (form.elements.password.type = target.checked ? 'text' : 'password');
  form.querySelector('[type=file]').onchange = readSheet;
  form.querySelector('.problem')?.scrollIntoView();
} else {
  void awaitDashboard();
}
