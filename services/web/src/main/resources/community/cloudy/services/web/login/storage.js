// Sets aside what the app has stored for the last person, and brings back this person's.
// Nothing is deleted, because some apps keep people's work only here.
const { last, next } = document.currentScript.dataset;
const aside = (owner) => `cloudy.${owner}.`;
const move = (from, to) => {
  const value = localStorage.getItem(from);
  localStorage.removeItem(from);
  localStorage.setItem(to, value);
};
for (const key of Object.keys(localStorage)) if (!/^cloudy\.[\w-]{16}\./.test(key)) move(key, aside(last) + key);
for (const key of Object.keys(localStorage)) if (key.startsWith(aside(next))) move(key, key.slice(aside(next).length));
sessionStorage.clear();
location.reload();
