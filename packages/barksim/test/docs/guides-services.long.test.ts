import { testPages } from './follow-pages.ts';

testPages('services');
