-- SPDX-License-Identifier: GPL-3.0-or-later
-- Applies the listed corrections to the stored results of a release, so that this version can add runs to them.

-- Before 1.6.0, an outage without a recovery included the drain.  In sweep.ini, the stream lasts 2 s, and the drain 10 s.
UPDATE metric SET value = 2000 WHERE name = 'outage_ms' AND value = 12000;
