/** Who is signed in, and what they may do. */
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';

export type Role = 'guest' | 'tenant' | 'viewer' | 'operator' | 'admin';

export interface Person {
  login: string;
  display: string;
  role: Role;
  means: string;
  csrf?: string;
  /** Whether they may have hosted apps, whatever their role. */
  tenant: boolean;
}

export const ROLES: Role[] = ['guest', 'tenant', 'viewer', 'operator', 'admin'];

/** Where somebody who also sees the node has their own hosted apps. */
export const AS_TENANT = '?as=tenant';

/** Tells whether this page shows somebody's own hosted apps, and nothing of the node. */
export function actsAsTenant({ tenant, role }: Person): boolean {
  return tenant && (role === 'guest' || role === 'tenant' || location.search === AS_TENANT);
}

export const PersonContext = createContext<Person | undefined>(undefined);

export function usePerson(): Person {
  return useContext(PersonContext)!;
}

/** Tells whether whoever is signed in has that role, or a higher one. */
export function useMay(role: Role): boolean {
  const person = usePerson();
  return ROLES.indexOf(actsAsTenant(person) ? 'tenant' : person.role) >= ROLES.indexOf(role);
}
