/** Pages whose code comes when they are looked at. */

import { Component, type ComponentChildren, type ComponentType } from 'preact';
import { useErrorBoundary } from 'preact/hooks';
import { app } from './app.lang';
import type { pageAt } from './pages';
import type { Place } from './router';
import { Failure } from './ui';

/** Keeps a page that fails from taking the frame with it. */
export function Guard({ children }: { children: ComponentChildren }) {
  const [error, reset] = useErrorBoundary();
  return error ? <Failure error={error} retry={reset} /> : <>{children}</>;
}

interface LazyProps {
  place: Place;
  load: ReturnType<typeof pageAt>;
  drawn: () => void;
}

interface LazyState {
  load?: LazyProps['load'];
  View?: ComponentType<{ place: Place }>;
  error?: unknown;
}

/** Fetches a page's code when it is first looked at. */
export class Lazy extends Component<LazyProps, LazyState> {
  override componentDidMount() {
    this.load();
  }

  override componentDidUpdate() {
    if (this.state.load !== this.props.load) this.load();
    this.props.drawn();
  }

  private load() {
    const { load } = this.props;
    if (!load) return;
    this.setState({ load });
    load().then(
      (View) => this.setState({ View }),
      (error: unknown) => this.setState({ error }),
    );
  }

  render() {
    const { View, error } = this.state;
    if (!this.props.load) return <Failure error={app().noPage} />;
    if (error) return <Failure error={app().noCode} retry={() => location.reload()} />;
    return View ? <View place={this.props.place} /> : null;
  }
}
