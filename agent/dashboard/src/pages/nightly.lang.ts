import { plural, texts } from '../i18n';

export const nightly = texts(
  {
    kept: { daily: 'Days to keep', weekly: 'Weeks to keep', monthly: 'Months to keep' },
    title: 'Backups',
    all: 'All backups',
    open: 'Find a file, restore',
    night: (time: string) => `It is backed up each night at about ${time}.`,
    daily: (time: string) => `It is backed up every day at about ${time}.`,
    weekly: (day: string, time: string) => `It is backed up every ${day} at about ${time}.`,
    none: 'It is not backed up automatically.',
    newest: 'Last backup:',
    notYet: 'No backup yet.',
    now: 'Back up now',
    turnOff: 'Turn off',
    turnOn: 'Back up each night',
    question: (count: number) =>
      plural(count, 'Back up your app each night?', 'Back up your # apps each night?'),
    holds: (names: string, size: string) => `${names}: ${size} of data`,
    yes: 'Yes',
    no: 'No',
    missing: (count: number) =>
      plural(count, '# app has no automatic backup', '# apps have no automatic backup'),
  },
  {
    kept: {
      daily: 'Dies que es conserven',
      weekly: 'Setmanes que es conserven',
      monthly: 'Mesos que es conserven',
    },
    title: 'Còpies de seguretat',
    all: 'Totes les còpies',
    open: 'Cerca un fitxer, restaura',
    night: (time) => `Se’n fa una còpia cada nit cap a les ${time}.`,
    daily: (time) => `Se’n fa una còpia cada dia cap a les ${time}.`,
    weekly: (day, time) => `Se’n fa una còpia cada ${day} cap a les ${time}.`,
    none: 'No se’n fan còpies automàtiques.',
    newest: 'Última còpia:',
    notYet: 'Encara no se n’ha fet cap.',
    now: 'Fes una còpia ara',
    turnOff: 'Desactiva',
    turnOn: 'Fes-ne una còpia cada nit',
    question: (count) =>
      plural(
        count,
        'Voleu fer una còpia de l’aplicació cada nit?',
        'Voleu fer una còpia de les # aplicacions cada nit?',
      ),
    holds: (names, size) => `${names}: ${size} de dades`,
    yes: 'Sí',
    no: 'No',
    missing: (count) =>
      plural(
        count,
        '# aplicació sense còpies automàtiques',
        '# aplicacions sense còpies automàtiques',
      ),
  },
  {
    kept: {
      daily: 'Días que se conservan',
      weekly: 'Semanas que se conservan',
      monthly: 'Meses que se conservan',
    },
    title: 'Copias de seguridad',
    all: 'Todas las copias',
    open: 'Buscar un archivo, restaurar',
    night: (time) => `Se hace una copia cada noche hacia las ${time}.`,
    daily: (time) => `Se hace una copia cada día hacia las ${time}.`,
    weekly: (day, time) => `Se hace una copia cada ${day} hacia las ${time}.`,
    none: 'No se hacen copias automáticas.',
    newest: 'Última copia:',
    notYet: 'Todavía no hay ninguna copia.',
    now: 'Hacer una copia ahora',
    turnOff: 'Desactivar',
    turnOn: 'Hacer una copia cada noche',
    question: (count) =>
      plural(
        count,
        '¿Hacer una copia de su aplicación cada noche?',
        '¿Hacer una copia de sus # aplicaciones cada noche?',
      ),
    holds: (names, size) => `${names}: ${size} de datos`,
    yes: 'Sí',
    no: 'No',
    missing: (count) =>
      plural(count, '# aplicación sin copias automáticas', '# aplicaciones sin copias automáticas'),
  },
);
