import { texts } from 'cloudy/i18n';

export const roots = texts(
  {
    title: 'Two root certificates',
    other: (nodes: string) => `${nodes}: signed by another root certificate than this box.`,
    keep: 'You can keep yours: your family’s devices go on working, and neighbours install it to open your apps.',
    take: 'Or take theirs, which your family then installs once. First compare this fingerprint with the one that its keeper tells you:',
    use: 'Use their root',
    waits: 'Ask its keeper to sign this box under Reverse proxy. Until then, yours stays in use.',
    cancel: 'Keep mine',
    first: 'Is this your community’s root?',
    compare:
      'This box has been signed. Ask the keeper of the root certificate whether its fingerprint is:',
    confirm: 'It is the same',
  },
  {
    title: 'Dos certificats arrel',
    other: (nodes: string) => `${nodes}: amb un certificat arrel diferent del d’aquest equip.`,
    keep: 'Podeu mantenir el vostre: els aparells de la família continuen funcionant, i els veïns l’instal·len per obrir les vostres aplicacions.',
    take: 'O podeu adoptar el seu, que la família haurà d’instal·lar una vegada. Abans compareu aquesta empremta amb la que us digui qui el guarda:',
    use: 'Fes servir el seu',
    waits:
      'Demaneu a qui el guarda que signi aquest equip a Proxy invers. Fins llavors es fa servir el vostre.',
    cancel: 'Mantén el meu',
    first: 'És l’arrel de la vostra comunitat?',
    compare:
      'Han signat aquest equip. Pregunteu a qui guarda el certificat arrel si la seva empremta és:',
    confirm: 'És la mateixa',
  },
  {
    title: 'Dos certificados raíz',
    other: (nodes: string) => `${nodes}: con un certificado raíz distinto del de este equipo.`,
    keep: 'Puede mantener el suyo: los aparatos de su familia siguen funcionando, y los vecinos lo instalan para abrir sus aplicaciones.',
    take: 'O puede adoptar el de ellos, que su familia tendrá que instalar una vez. Antes compare esta huella con la que le diga quien lo guarda:',
    use: 'Usar el de ellos',
    waits:
      'Pida a quien lo guarda que firme este equipo en Proxy inverso. Hasta entonces se usa el suyo.',
    cancel: 'Mantener el mío',
    first: '¿Es la raíz de su comunidad?',
    compare:
      'Han firmado este equipo. Pregunte a quien guarda el certificado raíz si su huella es:',
    confirm: 'Es la misma',
  },
);
