import { readFileSync } from 'node:fs';

async function call(path, options) {
  const answer = await fetch(`http://127.0.0.1:2283/api/${path}`, options);
  if (!answer.ok) throw new Error(await answer.text());
  return answer.json();
}

if (process.argv[2] === 'version') {
  const { major, minor, patch } = await call('server/version');
  console.log([major, minor, patch].join('.'));
} else {
  const password = readFileSync('/run/secrets/admin_password', 'utf8').replace(/\r?\n$/, '');
  await call('auth/admin-sign-up', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ name: 'Admin', email: process.env.ADMIN_EMAIL, password }),
  });
}
