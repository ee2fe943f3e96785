/** Language and colours. */

import { app } from './app.lang';
import { LANGUAGES, type Language, language } from './i18n';
import { applyTheme, type Theme, theme } from './theme';

export function LanguageChoice({ change }: { change: (language: Language) => void }) {
  return (
    <select
      aria-label={app().language}
      value={language()}
      onChange={(event) => change(event.currentTarget.value as Language)}
    >
      {Object.entries(LANGUAGES).map(([tag, name]) => (
        <option value={tag} lang={tag}>
          {name}
        </option>
      ))}
    </select>
  );
}

export function ThemeChoice() {
  return (
    <select
      aria-label={app().theme}
      onChange={(event) => applyTheme(event.currentTarget.value as Theme)}
    >
      {(['auto', 'light', 'dark'] as const).map((name) => (
        <option value={name} selected={theme() === name}>
          {app().themes[name]}
        </option>
      ))}
    </select>
  );
}
