// The module's page in the dashboard: a function from the kit to a component of Preact.
export default ({ h, texts, useLive, ofModule, useMay, begin, Await, Button, Card }) => {
  const words = texts(
    { title: 'Shared files', count: 'Count them all' },
    { title: 'Fitxers compartits', count: 'Compta’ls tots' },
    { title: 'Archivos compartidos', count: 'Contarlos todos' },
  );
  const count = () => begin('POST', '/v1/modules/share/count');
  return () => {
    const live = useLive('/v1/modules/share/files', ofModule('share'));
    const list = ({ files }) => h('ul', {}, files.map((file) => h('li', { key: file }, file)));
    const button = useMay('operator') && h(Button, { onClick: count }, words().count);
    return h(Card, { title: words().title }, h(Await, { live }, list), button);
  };
};
