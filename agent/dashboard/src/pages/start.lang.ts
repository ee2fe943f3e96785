import { texts } from '../i18n';

export const start = texts(
  {
    title: 'Getting started',
    ready: 'Your box is ready',
    lead: 'A step turns green once it has been seen to work.',
    admins: 'Only an admin can set up this box',
    done: 'Done',
    toDo: 'To do',
    toApps: 'Go to your apps',
    dismiss: 'Hide this guide',
    app: 'Your first app',
    appHow: 'Photos, files, a wiki: each app gets its own name and a backup every night.',
    chooseApp: 'Choose an app',
    family: 'Your family',
    familyHow:
      'Each person gets a link and chooses a password. They see only the apps that they may open.',
    separate: 'That account does not sign in to these apps, which have accounts of their own:',
    invite: 'Invite somebody',
    sheet: 'Keep the recovery sheet safe',
  },
  {
    title: 'Primers passos',
    ready: 'El vostre equip està a punt',
    lead: 'Cada pas es posa verd quan s’ha comprovat que funciona.',
    admins: 'Només un administrador pot configurar aquest equip',
    done: 'Fet',
    toDo: 'Pendent',
    toApps: 'Ves a les aplicacions',
    dismiss: 'Amaga aquesta guia',
    app: 'La primera aplicació',
    appHow:
      'Fotos, fitxers, una wiki: cada aplicació té el seu nom i una còpia de seguretat cada nit.',
    chooseApp: 'Tria una aplicació',
    family: 'La família',
    familyHow:
      'Cada persona rep un enllaç i tria una contrasenya. Només veurà les aplicacions que pot obrir.',
    separate: 'Aquest compte no serveix dins d’aquestes aplicacions, que tenen comptes propis:',
    invite: 'Convida algú',
    sheet: 'Guardeu el full de recuperació',
  },
  {
    title: 'Primeros pasos',
    ready: 'Su equipo está listo',
    lead: 'Cada paso se pone verde cuando se ha comprobado que funciona.',
    admins: 'Solo un administrador puede configurar este equipo',
    done: 'Hecho',
    toDo: 'Pendiente',
    toApps: 'Ir a las aplicaciones',
    dismiss: 'Ocultar esta guía',
    app: 'La primera aplicación',
    appHow:
      'Fotos, archivos, una wiki: cada aplicación tiene su nombre y una copia de seguridad cada noche.',
    chooseApp: 'Elegir una aplicación',
    family: 'La familia',
    familyHow:
      'Cada persona recibe un enlace y elige una contraseña. Solo verá las aplicaciones que puede abrir.',
    separate: 'Esa cuenta no sirve dentro de estas aplicaciones, que tienen cuentas propias:',
    invite: 'Invitar a alguien',
    sheet: 'Guarde la hoja de recuperación',
  },
);
