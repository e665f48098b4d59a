/** Stand-ins for a network and a database, which the tests of several modules share. */
package io.quorate.testsupport.fake;
