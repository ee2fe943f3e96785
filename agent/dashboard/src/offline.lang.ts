import { texts } from './i18n';

export const offline = texts(
  {
    title: 'This box has no Internet',
    connect: 'Check its cable and the router, and try again.',
    neighbour: 'Get it from a neighbour',
    neighbourHow: 'That works if a neighbour’s box has the app, and both boxes turn this on.',
    stick: 'Install it from a USB stick',
    stickHow: 'A box with Internet copies it there from its store. Remove this attempt first.',
  },
  {
    title: 'Aquest equip no té Internet',
    connect: 'Comproveu-ne el cable i l’encaminador, i torneu-ho a provar.',
    neighbour: 'Obteniu-la d’un veí',
    neighbourHow: 'Cal que l’equip d’un veí tingui l’aplicació, i que tots dos ho activin.',
    stick: 'Instal·leu-la des d’un llapis USB',
    stickHow: 'Un equip amb Internet la hi copia des de la botiga. Abans, elimineu aquest intent.',
  },
  {
    title: 'Este equipo no tiene Internet',
    connect: 'Compruebe su cable y el router, y vuelva a intentarlo.',
    neighbour: 'Obténgala de un vecino',
    neighbourHow: 'El equipo de un vecino debe tener la aplicación, y ambos deben activarlo.',
    stick: 'Instálela desde una memoria USB',
    stickHow: 'Un equipo con Internet la copia allí desde su tienda. Antes, elimine este intento.',
  },
);
