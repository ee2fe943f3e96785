import { plural, texts } from '../i18n';

export const network = texts(
  {
    title: 'Nodes',
    lead: (online: number, silent: number) =>
      plural(online, '# node online', '# nodes online') +
      (silent > 0 ? `, ${plural(silent, '# not responding', '# not responding')}` : ''),
    map: 'Latency map',
    mapHow: 'The closer two nodes are, the faster they reach each other. Select one for details.',
    mapNone: 'The map appears once nodes have measured the latency between them.',
    byTrips: 'By latency',
    byPlace: 'By location',
    ground: 'Location map',
    groundHow: 'Where each node says it is, north at the top. Select one for details.',
    beyond: (count: number) =>
      plural(
        count,
        '# node is outside the map and is shown at its edge.',
        '# nodes are outside the map and are shown at its edge.',
      ),
    nowhere: (count: number) =>
      plural(count, '# node without a location:', '# nodes without a location:'),
    members: 'All nodes',
    address: 'Address',
    distance: 'Latency',
    version: 'Protocol',
    search: 'Search by name or address',
    allStates: 'Any status',
    shown: (count: number) => plural(count, '# node', '# nodes'),
    more: 'Show more',
    tags: 'Tags',
    services: 'Services',
    noServices: 'This node shares no services.',
    back: 'All nodes',
    forget: 'Remove from the community',
    forgetLoses: (name: string) =>
      `${name} and its services disappear from the community until the node comes back.`,
    history: 'History',
    noHistory: 'Nothing since this node started.',
    unknownNode: (name: string) => `There is no node called ${name}.`,
    invite: 'Add a node',
    inviteHow:
      'A new node joins with a code that works once. Send it as you would a password: it brings the community’s key.',
    inviteOne: 'Create an invitation',
    inviteUntil: (time: string) => `Paste this into the new box’s setup page by ${time}:`,
    inviteAtHome:
      'This code works only inside your home. For a neighbour, enter your router’s address below.',
    inviteForward: (port: string, to: string) =>
      `In your router, forward TCP ports 7945, 7946 and ${port}, and UDP port 7946, to ${to}.`,
    inviteRouter: 'Your router’s address in the community network',
    inviteRouterHint: 'Its status page calls it the WAN address.',
    inviteUse: 'Use this address',
    inviteNotOuter: 'That address is inside your home. Enter the router’s WAN address.',
    inviteRestarts: 'Cloudy is restarting. A new code will appear here in a moment.',
    inviteOpen: (id: string, time: string) => `Invitation ${id} is open until ${time}.`,
    withdraw: 'Withdraw',
  },
  {
    title: 'Nodes',
    lead: (online, silent) =>
      plural(online, '# node en línia', '# nodes en línia') +
      (silent > 0 ? `, ${plural(silent, '# no respon', '# no responen')}` : ''),
    map: 'Mapa de latència',
    mapHow:
      'Com més a prop són dos nodes, més ràpid es comuniquen. Seleccioneu-ne un per a veure’n els detalls.',
    mapNone: 'El mapa apareix quan els nodes han mesurat la latència entre ells.',
    byTrips: 'Per latència',
    byPlace: 'Per ubicació',
    ground: 'Mapa d’ubicacions',
    groundHow:
      'On diu cada node que és, amb el nord a dalt. Seleccioneu-ne un per a veure’n els detalls.',
    beyond: (count) =>
      plural(
        count,
        '# node és fora del mapa i es mostra a la vora.',
        '# nodes són fora del mapa i es mostren a la vora.',
      ),
    nowhere: (count) => plural(count, '# node sense ubicació:', '# nodes sense ubicació:'),
    members: 'Tots els nodes',
    address: 'Adreça',
    distance: 'Latència',
    version: 'Protocol',
    search: 'Cerca per nom o adreça',
    allStates: 'Qualsevol estat',
    shown: (count) => plural(count, '# node', '# nodes'),
    more: 'Mostra’n més',
    tags: 'Etiquetes',
    services: 'Serveis',
    noServices: 'Aquest node no comparteix cap servei.',
    back: 'Tots els nodes',
    forget: 'Treu de la comunitat',
    forgetLoses: (name) =>
      `${name} i els seus serveis desapareixen de la comunitat fins que el node torni.`,
    history: 'Historial',
    noHistory: 'Res des que aquest node es va iniciar.',
    unknownNode: (name) => `No hi ha cap node que es digui ${name}.`,
    invite: 'Afegeix un node',
    inviteHow:
      'Un node nou s’hi uneix amb un codi que serveix un sol cop. Envieu-lo com una contrasenya: porta la clau de la comunitat.',
    inviteOne: 'Crea una invitació',
    inviteUntil: (time) =>
      `Enganxeu això a la pàgina de configuració de l’equip nou abans de ${time}:`,
    inviteAtHome:
      'Aquest codi només funciona dins de casa. Per a un veí, escriviu a sota l’adreça del router.',
    inviteForward: (port, to) =>
      `Al router, redirigiu els ports TCP 7945, 7946 i ${port}, i el port UDP 7946, a ${to}.`,
    inviteRouter: 'Adreça del router a la xarxa comunitària',
    inviteRouterHint: 'A la seva pàgina d’estat surt com a adreça WAN.',
    inviteUse: 'Fes servir aquesta adreça',
    inviteNotOuter: 'Aquesta adreça és de dins de casa. Escriviu l’adreça WAN del router.',
    inviteRestarts: 'Cloudy s’està reiniciant. De seguida apareixerà aquí un codi nou.',
    inviteOpen: (id, time) => `La invitació ${id} és oberta fins a: ${time}.`,
    withdraw: 'Retira',
  },
  {
    title: 'Nodos',
    lead: (online, silent) =>
      plural(online, '# nodo en línea', '# nodos en línea') +
      (silent > 0 ? `, ${plural(silent, '# no responde', '# no responden')}` : ''),
    map: 'Mapa de latencia',
    mapHow:
      'Cuanto más cerca están dos nodos, más rápido se comunican. Seleccione uno para ver sus detalles.',
    mapNone: 'El mapa aparece cuando los nodos han medido la latencia entre ellos.',
    byTrips: 'Por latencia',
    byPlace: 'Por ubicación',
    ground: 'Mapa de ubicaciones',
    groundHow:
      'Dónde dice cada nodo que está, con el norte arriba. Seleccione uno para ver sus detalles.',
    beyond: (count) =>
      plural(
        count,
        '# nodo está fuera del mapa y se muestra en el borde.',
        '# nodos están fuera del mapa y se muestran en el borde.',
      ),
    nowhere: (count) => plural(count, '# nodo sin ubicación:', '# nodos sin ubicación:'),
    members: 'Todos los nodos',
    address: 'Dirección',
    distance: 'Latencia',
    version: 'Protocolo',
    search: 'Buscar por nombre o dirección',
    allStates: 'Cualquier estado',
    shown: (count) => plural(count, '# nodo', '# nodos'),
    more: 'Mostrar más',
    tags: 'Etiquetas',
    services: 'Servicios',
    noServices: 'Este nodo no comparte ningún servicio.',
    back: 'Todos los nodos',
    forget: 'Quitar de la comunidad',
    forgetLoses: (name) =>
      `${name} y sus servicios desaparecen de la comunidad hasta que el nodo vuelva.`,
    history: 'Historial',
    noHistory: 'Nada desde que se inició este nodo.',
    unknownNode: (name) => `No hay ningún nodo que se llame ${name}.`,
    invite: 'Añadir un nodo',
    inviteHow:
      'Un nodo nuevo se une con un código que sirve una sola vez. Envíelo como una contraseña: lleva la clave de la comunidad.',
    inviteOne: 'Crear una invitación',
    inviteUntil: (time) =>
      `Pegue esto en la página de configuración del equipo nuevo antes de ${time}:`,
    inviteAtHome:
      'Este código solo funciona dentro de casa. Para un vecino, escriba abajo la dirección del router.',
    inviteForward: (port, to) =>
      `En el router, redirija los puertos TCP 7945, 7946 y ${port}, y el puerto UDP 7946, a ${to}.`,
    inviteRouter: 'Dirección del router en la red comunitaria',
    inviteRouterHint: 'En su página de estado aparece como dirección WAN.',
    inviteUse: 'Usar esta dirección',
    inviteNotOuter: 'Esa dirección es de dentro de casa. Escriba la dirección WAN del router.',
    inviteRestarts: 'Cloudy se está reiniciando. Enseguida aparecerá aquí un código nuevo.',
    inviteOpen: (id, time) => `La invitación ${id} está abierta hasta: ${time}.`,
    withdraw: 'Retirar',
  },
);
