/** The page of a third party's module, which cannot be built with the dashboard. */
import { type ComponentType, h } from 'preact';
import { useState } from 'preact/hooks';
import { call, path } from './api';
import { number, texts } from './i18n';
import { begin } from './jobs';
import { ofModule, useLive } from './live';
import { useMay } from './session';
import { Await, Button, Card, Empty, Facts, toast } from './ui';

/** What such a page is made with. Part of the contract: names are added, and none goes. */
const KIT = {
  h,
  useState,
  call,
  begin,
  useLive,
  ofModule,
  useMay,
  texts,
  number,
  Await,
  Button,
  Card,
  Empty,
  Facts,
  toast,
};

/** Returns what the module answers at `/page.js` makes of the kit; nothing if it has no page. */
export async function pageOf(id: string): Promise<ComponentType | undefined> {
  const page: { default: (kit: typeof KIT) => ComponentType } | undefined = await import(
    path`/v1/modules/${id}/page.js`
  ).catch(() => undefined);
  return page?.default(KIT);
}
